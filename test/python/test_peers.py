"""Checks that the peer whose time is measured really trains."""

import unittest

import torch

import deepmil_peer
from cohort import Cohort


class PeerTests(unittest.TestCase):
    def test_the_network_follows_the_hospital_with_most_patients(self) -> None:
        torch.set_num_threads(1)
        torch.manual_seed(1)
        labels = torch.arange(200) % 2
        bags = [(torch.randn(12, 20) + label - 0.5).half() for label in labels]
        large = Cohort(bags, labels)
        contrary = Cohort(bags[:6], 1 - labels[:6])
        self.assertGreater(deepmil_peer.train_and_test([contrary, large, contrary], rounds=3, steps=8, tiles=8), 0.85)

"""Checks the baselines on answers worked by hand, and on made-up bags."""

import math
import unittest

import torch

import metrics
import models
from cohort import Cohort


class BaselineTests(unittest.TestCase):
    def setUp(self) -> None:
        torch.set_num_threads(1)
        torch.manual_seed(1)

    def test_a_tie_counts_half_in_the_auc(self) -> None:
        positive = torch.tensor([0.1, 0.5, 0.5, 0.9])
        self.assertEqual(3.5 / 4, metrics.auc(torch.stack([1 - positive, positive], 1), torch.tensor([0, 0, 1, 1])))

    def test_the_c_index_compares_an_event_with_those_who_outlived_it(self) -> None:
        found = metrics.c_index(torch.tensor([9, 2, 3, 1]), events=torch.tensor([0, 1, 0, 1]), times=torch.tensor([1, 2, 2, 3]))
        self.assertEqual(1 / 2, found)

    def test_tied_events_share_their_risk_set(self) -> None:
        cohort = Cohort([], labels=torch.tensor([1, 0, 1, 0]), times=torch.tensor([2.0, 1.0, 2.0, 3.0]))
        hazards = torch.tensor([[1.0], [9.0], [2.0], [3.0]])
        self.assertAlmostEqual(-math.log(1 / 6 * 2 / 6) / 4, cohort.loss(hazards.log()).item(), places=6)

    def test_the_models_find_a_signal_and_nothing_in_noise(self) -> None:
        labels = torch.arange(100) % 2
        noise = Cohort([torch.randn(3, 40) for _ in labels], labels)
        signal = Cohort([bag + label for bag, label in zip(noise.bags, labels, strict=True)], labels)
        for model in (models.ridge, models.attention):
            with self.subTest(model.__name__):
                self.assertGreater(models.cross_validate(model, signal, signal.draw_folds()), 0.95)
                self.assertLess(models.cross_validate(model, noise, noise.draw_folds()), 0.7)

"""Measures of how well scores order patients. They share no code with Lamella."""

import torch
from torch import Tensor


def share_in_order(scores: Tensor, should_exceed: Tensor) -> float:
    """Returns the share of the marked pairs (i, j) in which i has the higher score. A tie counts half."""
    differences = scores[:, None] - scores[None, :]
    credits = (differences[should_exceed].sign().double() + 1) / 2
    return credits.mean().item()


def auc(probabilities: Tensor, classes: Tensor) -> float:
    """Returns the mean of each class's AUC against all other classes."""
    areas = []
    for index, scores in enumerate(probabilities.T):
        is_member = classes == index
        areas.append(share_in_order(scores, torch.outer(is_member, ~is_member)))
    return sum(areas) / len(areas)


def c_index(risks: Tensor, events: Tensor, times: Tensor) -> float:
    """Returns Harrell's C-index. A patient who is censored at the time of an event has outlived it."""
    had_event = events.bool()
    is_later = times[None, :] > times[:, None]
    is_censored_then = (times[None, :] == times[:, None]) & ~had_event[None, :]
    return share_in_order(risks, had_event[:, None] & (is_later | is_censored_then))

"""The benchmark of small studies: Lamella beside a pooled ridge regression and PyTorch, on the same folds."""

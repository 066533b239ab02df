"""The stored reference values are those that the scripts compute."""

import json
import unittest
from pathlib import Path

import heads_reference
import strategies_reference

FOLDER = Path(__file__).parent.parent / "references"


class ReferenceTests(unittest.TestCase):
    def assert_close(self, stored: object, computed: object) -> None:
        if isinstance(stored, dict):
            self.assertEqual(list(stored), list(computed))
            self.assert_close(list(stored.values()), list(computed.values()))
        elif isinstance(stored, list):
            for pair in zip(stored, computed, strict=True):
                self.assert_close(*pair)
        else:
            self.assertAlmostEqual(stored, computed, delta=1e-12)

    def test_heads(self) -> None:
        self.assert_close(json.loads((FOLDER / "heads.json").read_text()), heads_reference.compute())

    def test_strategies(self) -> None:
        self.assert_close(json.loads((FOLDER / "strategies.json").read_text()), strategies_reference.compute())

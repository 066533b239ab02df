// Applies Ruff to Python files: node ruff.mjs FILE... It uses Ruff's build for Node.js, so that all linters come from one lock file.
import { readdirSync, readFileSync } from "node:fs";
import { parse } from "node:path";
import { PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";

const ruff = new Workspace({
  "line-length": 140,
  "target-version": "py313",
  lint: {
    select: ["ANN", "B", "C4", "E", "F", "I", "N", "PTH", "RET", "RUF", "SIM", "UP", "W"],
    isort: { "known-first-party": readdirSync("bench/python").map(file => parse(file).name) },
  },
}, PositionEncoding.Utf16);

for (const file of process.argv.slice(2)) {
  for (const finding of ruff.check(readFileSync(file, "utf8"))) {
    console.error(`${file}:${finding.start_location.row}: ${finding.code} ${finding.message}`);
    process.exitCode = 1;
  }
}

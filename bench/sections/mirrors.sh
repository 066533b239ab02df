#!/usr/bin/env bash
# Counts how often reports say that the slides add, with few and with many clinical columns.
set -euo pipefail

kind=TableAndSlides,OneVector,NoPrivacy,StartingPolicy,Simulated,Two,Three,OneSlide
./lamella bench shapes --fresh 480 --from 200000 --until-report --with $kind,FewColumns,HospitalSignal,ClinicalSignal,RealSignal \
  --json few.figures
./lamella bench shapes --fresh 240 --from 100000 --until-report --with $kind,ManyColumns,ClinicalSignal --json many.figures

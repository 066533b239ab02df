# The oracle of the benchmark 'analyses'. Arguments: a function of this file, and its own. Prints a table.
library(survival)

# Only IMPRESS has features of slides; in the other tables some clinical columns stand in for them.
prepare <- function(name, folder) {
  read <- function(...) read.csv(file.path(folder, ...))
  study <- function(hospital, event, time, terms, inputs) {
    scaled <- function(x) {
      x <- scale(model.matrix(~., model.frame(~., x, na.action = na.pass))[, -1, drop = FALSE])
      replace(x, is.na(x), 0)
    }
    data.frame(
      hospital = as.integer(factor(hospital)), event, time,
      term = unname(pmin(pmax(scaled(terms), -3), 3)), input = unname(scaled(inputs))
    )
  }
  switch(name,
    heart = with(d <- read("heart.csv"), study(hospital, disease, 0, d[c("age", "trestbps", "sex", "fbs")], d[c(6:8, 12:16)])),
    "mama-mia" = with(d <- subset(read("clinical_and_imaging_info.csv"), !is.na(pcr)), study(
      dataset, pcr, 0, data.frame(age, weight, multifocal_cancer %in% 1, menopause == "post"), d[c("hr", "her2", "mammaprint")]
    )),
    impress = {
      both <- function(part, prepare) do.call(rbind, lapply(c("HER2+", "TNBC"), function(cohort) {
        data.frame(cohort, prepare(read.csv(file.path(folder, part, paste0(cohort, ".csv")), skip = 1)))
      }))
      d <- both("clinical", function(x) x[c("age", "pCR")])
      study(d$cohort, d$pCR, 0, d["age"], both("features/IMPRESS", function(x) scale(x[-1]))[-1])
    },
    brca = with(d <- merge(read("brca.csv"), read("dataset_creation_scripts", "train_test_split.csv")), study(
      sub(".*_", "", fold2), E, d[["T"]] / 365, data.frame(age_at_index, race_black.or.african.american, treatment_or_therapy_yes),
      d[grep("pathologic|morphology", names(d))]
    )),
    rotterdam = with(rotterdam, study(
      cut(year, 4), death, dtime / 365, data.frame(age, grade, hormon), data.frame(size, log1p(nodes), log1p(pgr))
    )),
    gbsg = with(gbsg, study(
      pid %% 4, status, rfstime / 365, data.frame(age, grade, hormon), data.frame(size, log1p(nodes), log1p(pgr))
    ))
  )
}

# The adjusted coefficients. A hospital below 50 patients has the conditional likelihood, and a larger one an intercept.
coefficients <- function(file) {
  d <- read.csv(file)
  x <- as.matrix(d[grep("score|term", names(d))])
  if (any(d$time > 0)) {
    return(data.frame(value = coef(coxph(Surv(time, event) ~ x + strata(hospital), d, ties = "breslow"))))
  }
  likelihood <- function(b) {
    sum(sapply(split(data.frame(event = d$event, eta = x %*% b), d$hospital), function(h) {
      if (nrow(h) >= 50) {
        logLik(glm(event ~ offset(eta), binomial, h, control = list(epsilon = 1e-13)))
      } else {
        coxph(Surv(rep(1, nrow(h)), event) ~ eta, h, ties = "exact", init = 1, iter.max = 0)$loglik[1]
      }
    }))
  }
  start <- coef(glm(d$event ~ x + factor(d$hospital), binomial))[1 + seq_len(ncol(x))]
  data.frame(value = optim(start, likelihood, method = "BFGS", control = list(fnscale = -1, reltol = 1e-15, ndeps = rep(1e-4, ncol(x))))$par)
}

grouped <- function(file) {
  d <- read.csv(file)
  cbind(d, group = findInterval(d$score, qnorm(1:2 / 3)))
}

logrank <- function(file) data.frame(value = survdiff(Surv(time, event) ~ group + strata(hospital), grouped(file))$chisq)

# Kaplan-Meier estimates of each risk group after one to eight years.
curves <- function(file) data.frame(value = summary(survfit(Surv(time, event) ~ group, grouped(file)), 1:8, extend = TRUE)$surv)

cindex <- function(file) data.frame(value = concordance(Surv(time, event) ~ raw, read.csv(file), reverse = TRUE)$concordance)

auc <- function(file) with(read.csv(file), data.frame(value = c(pROC::auc(event, raw, direction = "<", quiet = TRUE))))

words <- commandArgs(trailingOnly = TRUE)
write.csv(do.call(words[1], as.list(words[-1])), row.names = FALSE, quote = FALSE)

coordinators: ["*"]
studies: ["*"]
purposes: ["*"]
approval: {names: ["*"], accounts: ["*"]}
metrics: [training-loss, holdout-loss, column-sums, test-metrics]
smallestCell: 1
updates: {minimumPatients: 1}

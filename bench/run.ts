import { backupsMemoryBenchmark, backupsPageBenchmark } from './figures/backups.ts'
import { boardTileBenchmark } from './figures/board.ts'
import { everydayChangesBenchmark, tagBatchBenchmark } from './figures/changes.ts'
import { patchSizeBenchmark, clusterStateBuildBenchmark } from './figures/cluster-state.ts'
import { consoleLatencyBenchmark } from './figures/console.ts'
import { dailyRequestsBenchmark } from './figures/daily-requests.ts'
import { detectionDelayBenchmarks } from './figures/detection-delay.ts'
import { rulesBenchmark } from './figures/diagnose.ts'
import { explainBenchmark } from './figures/explain.ts'
import { fanoutBenchmark } from './figures/fanout.ts'
import { guestListBenchmark } from './figures/guests.ts'
import { historyBenchmark } from './figures/history.ts'
import { homeLabMemoryBenchmark, largeIdleCpuBenchmark, smallIdleCpuBenchmark } from './figures/idle.ts'
import { initialScanBenchmarks } from './figures/initial-scan.ts'
import { guestPageCallsBenchmark, layoutShiftBenchmark, navigationBenchmark } from './figures/navigation.ts'
import { notificationDelayBenchmark } from './figures/notifications.ts'
import { packageSizeBenchmark } from './figures/package.ts'
import { peakMemoryBenchmark, pveRequestRateBenchmark, startTimeBenchmark } from './figures/process.ts'
import { quorumViewsBenchmark } from './figures/quorum-views.ts'
import { cloningBenchmark, runOverheadBenchmark, savePointBenchmark } from './figures/runs.ts'
import { manyClustersBenchmark, memoryGrowthBenchmark, metricsScrapeBenchmark } from './figures/scale.ts'
import { scenarioChangeBenchmark } from './figures/scenario.ts'
import { scheduleDelayBenchmark } from './figures/schedules.ts'
import { uploadBenchmark } from './figures/uploads.ts'
import { usersPageBenchmark } from './figures/users.ts'
import { versionStoreBenchmark } from './figures/versions.ts'
import { formOpenBenchmark, guestListPageBenchmark, pageSizeBenchmark } from './figures/web.ts'

/**
 * Runs the benchmarks, and prints one JSON line per result. `--only NAME` runs the benchmark that measures NAME. Ratios
 * are measured within one run, because machines differ and are noisy. Nothing fails automatically: the reader compares
 * each value with its bound.
 */
const all = [
  packageSizeBenchmark,
  pageSizeBenchmark,
  clusterStateBuildBenchmark,
  patchSizeBenchmark,
  rulesBenchmark,
  explainBenchmark,
  fanoutBenchmark,
  startTimeBenchmark,
  ...initialScanBenchmarks,
  scenarioChangeBenchmark,
  guestListBenchmark,
  guestListPageBenchmark,
  formOpenBenchmark,
  navigationBenchmark,
  backupsPageBenchmark,
  backupsMemoryBenchmark,
  usersPageBenchmark,
  layoutShiftBenchmark,
  guestPageCallsBenchmark,
  boardTileBenchmark,
  consoleLatencyBenchmark,
  runOverheadBenchmark,
  quorumViewsBenchmark,
  everydayChangesBenchmark,
  tagBatchBenchmark,
  cloningBenchmark('clone.batch-ratio', { count: 20, replyMs: 0 }),
  cloningBenchmark('clone.batch-ratio-50', { count: 50, replyMs: 20 }),
  savePointBenchmark,
  scheduleDelayBenchmark,
  uploadBenchmark,
  historyBenchmark,
  versionStoreBenchmark,
  notificationDelayBenchmark,
  ...detectionDelayBenchmarks,
  metricsScrapeBenchmark,
  memoryGrowthBenchmark,
  manyClustersBenchmark,
  peakMemoryBenchmark,
  homeLabMemoryBenchmark,
  smallIdleCpuBenchmark,
  largeIdleCpuBenchmark,
  pveRequestRateBenchmark,
  dailyRequestsBenchmark,
]
const only = process.argv.includes('--only') ? process.argv[process.argv.indexOf('--only') + 1] : undefined
const chosen = only === undefined ? all : all.filter((benchmark) => benchmark.figures.includes(only))
if (chosen.length === 0) {
  console.error(`Unknown benchmark "${only}". Available: ${all.flatMap((benchmark) => benchmark.figures).join(', ')}`)
  process.exit(1)
}
for (const benchmark of chosen) for (const figure of await benchmark.run()) console.log(JSON.stringify(figure))
process.exit(0)

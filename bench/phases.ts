import { backupsMemoryBenchmark, backupsPageBenchmark } from './figures/backups.ts'
import { boardTileBenchmark } from './figures/board.ts'
import { everydayChangesBenchmark, tagBatchBenchmark } from './figures/changes.ts'
import { patchSizeBenchmark, clusterStateBuildBenchmark } from './figures/cluster-state.ts'
import { consoleLatencyBenchmark } from './figures/console.ts'
import { dailyRequestsBenchmark } from './figures/daily-requests.ts'
import { detectionDelayBenchmarks } from './figures/detection-delay.ts'
import { rulesBenchmark } from './figures/diagnose.ts'
import { guestDiagnosisBenchmark } from './figures/guest-diagnosis.ts'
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
import { planSizeBenchmark } from './figures/plan-size.ts'
import { yearOfRunsBenchmark } from './figures/year.ts'
import type { Benchmark } from './result.ts'

/** Benchmarks that run one after the other. */
type Sequence = readonly Benchmark[]

/** These measure speed or finish quickly, and have the machine to themselves. */
const exclusive: Sequence = [
  packageSizeBenchmark,
  pageSizeBenchmark,
  clusterStateBuildBenchmark,
  patchSizeBenchmark,
  rulesBenchmark,
  explainBenchmark,
  guestDiagnosisBenchmark,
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
  yearOfRunsBenchmark,
  planSizeBenchmark,
  notificationDelayBenchmark,
  metricsScrapeBenchmark,
]

/** Phases run in order, and the sequences of a phase at the same time. */
export const phases: readonly (readonly Sequence[])[] = [
  [exclusive],
  // These mostly wait.
  [
    detectionDelayBenchmarks,
    [smallIdleCpuBenchmark],
    [pveRequestRateBenchmark],
    [homeLabMemoryBenchmark],
    [largeIdleCpuBenchmark],
  ],
  // These measure memory or count requests, and no time.
  [[memoryGrowthBenchmark], [peakMemoryBenchmark, dailyRequestsBenchmark]],
  // This needs both cores.
  [[manyClustersBenchmark]],
]

import { boardTile } from './figures/board.ts'
import { consoleEcho } from './figures/console.ts'
import { diagnose } from './figures/diagnose.ts'
import { fanout } from './figures/fanout.ts'
import { firstLooks } from './figures/first-look.ts'
import { guests } from './figures/guests.ts'
import { history } from './figures/history.ts'
import { guestPageCalls, layoutShift, navigation } from './figures/navigation.ts'
import { notices } from './figures/notice.ts'
import { notificationDelay } from './figures/notifications.ts'
import { memory, requests, startTime } from './figures/process.ts'
import { memorySmall, quietLarge, quietSmall } from './figures/quiet.ts'
import { packageFiles } from './figures/package.ts'
import { cloning, runs, savePoints } from './figures/runs.ts'
import { manyClusters, memoryGrowth, scrapeRatio } from './figures/scale.ts'
import { scenarioChange } from './figures/scenario.ts'
import { liveBytes, snapshotBuild } from './figures/snapshot.ts'
import { uploads } from './figures/uploads.ts'
import { versions } from './figures/versions.ts'
import { views } from './figures/views.ts'
import { formOpen, webList, webSize } from './figures/web.ts'

/**
 * Runs the benchmarks, and prints one JSON line per result. `--only NAME` runs the benchmark that measures NAME. Ratios
 * are measured within one run, because machines differ and are noisy. Nothing fails automatically: the reader compares
 * each value with its bound.
 */
const all = [
  packageFiles,
  webSize,
  snapshotBuild,
  liveBytes,
  diagnose,
  fanout,
  startTime,
  ...firstLooks,
  scenarioChange,
  guests,
  webList,
  formOpen,
  navigation,
  layoutShift,
  guestPageCalls,
  boardTile,
  consoleEcho,
  runs,
  views,
  cloning,
  savePoints,
  uploads,
  history,
  versions,
  notificationDelay,
  ...notices,
  scrapeRatio,
  memoryGrowth,
  manyClusters,
  memory,
  memorySmall,
  quietSmall,
  quietLarge,
  requests,
]
const only = process.argv.includes('--only') ? process.argv[process.argv.indexOf('--only') + 1] : undefined
const chosen = only === undefined ? all : all.filter((benchmark) => benchmark.figures.includes(only))
if (chosen.length === 0) {
  console.error(`Unknown benchmark "${only}". Available: ${all.flatMap((benchmark) => benchmark.figures).join(', ')}`)
  process.exit(1)
}
for (const benchmark of chosen) for (const figure of await benchmark.run()) console.log(JSON.stringify(figure))
process.exit(0)

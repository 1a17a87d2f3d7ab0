import { randomBytes } from 'node:crypto'
import type { ScheduleAction } from '@steward/contracts'
import { say } from '@steward/runbooks'
import type { Actor } from '../users/access/actor.ts'
import type { Runs } from '../wiring/run-services.ts'

type DemoRuns = Pick<Runs, 'schedules' | 'restoreTests' | 'testToken'>

/** They leave alone the guests and the node that a visitor can break. */
const schedules: readonly { action: ScheduleAction; cron: string }[] = [
  { action: { kind: 'snapshot', guests: { vmids: [101] }, 'keep-last': 7, keepDays: null }, cron: '0 4 * * *' },
  { action: { kind: 'restore-test', guests: { vmids: [101, 102, 104, 107] } }, cron: '0 5 * * 6' },
]

const ran = (names: string) => say('restore-test.result-services', { names })
const tests = [
  { vmid: 107, nightsAgo: 6, durationSec: 71, says: ran('vaultwarden') },
  { vmid: 101, nightsAgo: 4, durationSec: 204, says: say('restore-test.result-agent') },
  { vmid: 102, nightsAgo: 1, durationSec: 83, says: ran('pihole-FTL') },
]
/** Each was tested in the evening after its backup. */
const testedAfterSec = 17 * 3600

/** Saves the home lab's schedules as root@pam would, so that they have their tokens and really run. */
export async function seedDemoSchedules(root: Actor, runs: DemoRuns): Promise<void> {
  await runs.testToken.create(root)
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
  for (const { action, cron } of schedules) {
    const request = { action, recurrence: { cron, timeZone }, key: randomBytes(16).toString('hex') }
    const { hash } = await runs.schedules.plan(root, request)
    await runs.schedules.save(root, { ...request, hash })
  }
}

/** Records past tests of backups that exist. Running them would occupy the visitor's first minutes. */
export async function seedDemoRestoreTests({ cluster, auth }: Actor, runs: DemoRuns): Promise<void> {
  const { data } = await cluster.api(auth).call('storageContent', { node: 'alder', storage: 'nas', content: 'backup' })
  const newestFirst = data.toSorted((a, b) => (b.ctime ?? 0) - (a.ctime ?? 0))
  for (const { nightsAgo, ...test } of tests) {
    const { volid, ctime } = newestFirst.filter(({ vmid }) => vmid === test.vmid)[nightsAgo] ?? {}
    if (volid === undefined || ctime === undefined) continue
    const backup = { volume: volid, backupAt: ctime, at: ctime + testedAfterSec }
    await runs.restoreTests.add(cluster.record.id, { ...test, ...backup, result: 'proven', run: null, mark: null })
  }
}

import { randomBytes } from 'node:crypto'
import type { ScheduleAction } from '@steward/contracts'
import type { SshAccessService } from '../channel/service.ts'
import type { Actor } from '../users/access/actor.ts'
import type { Runs } from '../wiring/run-services.ts'
import { seedDemoApplications } from './applications.ts'

type Deps = {
  runs: Pick<Runs, 'schedules' | 'guestUpdates' | 'applications' | 'service'>
  channel: Pick<SshAccessService, 'setUp' | 'confirm' | 'prove'>
  nodes: readonly { name: string; host: string; sshPort: number | null }[]
}

/** “Install a bad update” shows an automatic rollback, which a user chooses for each guest. */
const guestWithBadUpdate = 104

/** Turns on updates as root@pam would: SSH access for the containers, the settings, two schedules and a first check. */
export async function seedDemoGuestUpdates(root: Actor, { runs, channel, nodes }: Deps): Promise<void> {
  const { cluster } = root
  for (const { name, host, sshPort: port } of nodes) {
    if (port === null) continue
    try {
      const shown = await channel.setUp(cluster, name, { host, port }, root)
      await channel.confirm(cluster, name, shown.nodes.find(({ node }) => node === name)?.seenHostKey ?? '', root)
      await channel.prove(cluster, name, root)
    } catch {
      // A quick visitor has unplugged this node. The guests of the others still get their updates.
    }
  }
  const guests = runs.guestUpdates
    .list(root)
    .guests.filter(({ obstacle }) => obstacle === null)
    .map(({ vmid, looksCritical }) => ({
      vmid,
      settings: { rollBack: vmid === guestWithBadUpdate, reboot: true, isCritical: looksCritical, backupStorage: null },
    }))
  await runs.guestUpdates.saveSettings(root, guests)
  await seedDemoApplications(root, runs)

  async function save(kind: Extract<ScheduleAction['kind'], `guest-${string}`>, cron: string) {
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
    const action = { kind, guests: { vmids: guests.map(({ vmid }) => vmid) } }
    const request = { action, recurrence: { cron, timeZone }, key: randomBytes(16).toString('hex') }
    return runs.schedules.save(root, { ...request, hash: (await runs.schedules.plan(root, request)).hash })
  }
  const { next } = await save('guest-update-check', '0 6 * * *')
  if (next) await runs.service.decide(root, next.run, 'start-now')
  await save('guest-updates', '30 4 * * 0')
}

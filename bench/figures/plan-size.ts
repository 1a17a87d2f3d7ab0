import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { resultWithMaximum, type Benchmark } from '../result.ts'

const firstVmid = 200
const vms = 60
const vmsWithApplications = 20
const projectsPerVm = 5

const kibOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value)) / 1024

/** Measures the plans of 100 application updates and of 60 package updates, and what one finished update stores. */
export const planSizeBenchmark: Benchmark = {
  figures: ['plan.kib-per-item', 'plan.reply-kib-per-item', 'plan.stored-kib-per-item'],
  async run() {
    // These start a timer and watch all I/O of the process, which would disturb the timed benchmarks.
    const { asVm, check, ended, guest, turnOn } = await import('../../apps/bff/src/updates/guests/testing/lab.ts')
    const { addProjects, project, publish, working } =
      await import('../../apps/bff/src/updates/applications/testing/lab.ts')
    const { openWorldOf } = await import('../../apps/bff/src/changes/runs/testing/world.ts')
    const { passTime } = await import('../../apps/bff/src/testing/steward.ts')
    const vmids = Array.from({ length: vms }, (_, index) => firstVmid + index)
    const world = await openWorldOf({
      nodes: [{ name: 'pve' }],
      storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images', total: 2 ** 42, used: 0 }],
      guests: vmids.map((vmid) => guest(vmid, `vm-${vmid}`, asVm)),
    })
    try {
      await turnOn(world, vmids)
      const packages = await world.plan('guests-update', { vmids })
      const projects = Array.from({ length: projectsPerVm }, (_, index) => project(`app${index}`, 8080 + index))
      const hosts = vmids.slice(0, vmsWithApplications)
      for (const vmid of hosts) await addProjects(world, vmid, projects)
      for (const { name } of projects) await publish(world, name, working)
      await check(world, ...hosts)
      const wanted = hosts.flatMap((vmid) => projects.map(({ name }) => ({ vmid, name })))
      const applications = await world.plan('guests-update', { vmids: [], applications: wanted })
      if (packages.blocked || applications.blocked) throw new Error('a plan is blocked')

      for (const [runbook, input] of [
        ['guest-update', { vmid: vmids.at(-1) }],
        ['application-update', wanted[0]],
      ] as const) {
        const { state } = await ended(world, (await world.start(runbook, input)).id)
        if (state !== 'succeeded') throw new Error(`${runbook}: ${state}`)
      }
      await passTime(world, 10)
      using database = new DatabaseSync(join(world.steward.dataDir, 'steward.db'), { readOnly: true })
      const stored = database
        .prepare(
          `select max(octet_length(record)) / 1024.0 as record, max(octet_length(record) + octet_length(plan)
             + octet_length(summary) + octet_length(description)) / 1024.0 as whole
           from runs join run_summaries on run = id where runbook in ('guest-update', 'application-update')`,
        )
        .get()
      const replyKib = Math.max(kibOf(packages) / vms, kibOf(applications) / wanted.length)
      return [
        resultWithMaximum('plan.kib-per-item', Math.max(replyKib, Number(stored?.['record'])), 12, 'KiB'),
        resultWithMaximum('plan.reply-kib-per-item', replyKib, null, 'KiB'),
        resultWithMaximum('plan.stored-kib-per-item', Number(stored?.['whole']), null, 'KiB'),
      ]
    } finally {
      await world.end()
    }
  },
}

import * as z from 'zod'
import { utcOffsetSec } from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import { defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { node as nodeField, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { isNodeOnline, offlineNodeCheck } from './online-node.ts'
import { settingsStep } from './settings-step.ts'
import { findTimeZone } from './zone-names.ts'

const Input = z
  .object({
    node: nodeField(),
    timezone: text({
      label: 'zone.label',
      help: 'zone.help',
      max: 64,
      rule: say('zone.rule'),
      current: ({ timezone }) => timezone ?? '',
      expand: (typed) => ({ timezone: findTimeZone(typed) ?? typed }),
    }).optional(),
  })
  .refine(
    ({ timezone }) => timezone === undefined || findTimeZone(timezone) !== null,
    refinementError(say('zone.rule'), 'timezone'),
  )
type Job = { kind: 'backup' | 'replication'; name: string; schedule: string }
type Readings = {
  zones: { from: string; to: string } | null
  /** By how much the new zone is ahead today. */
  aheadMinutes: number
  /** null if they cannot be read. */
  jobs: Job[] | null
}

/** A zone may have several names, such as Etc/UTC and UTC. */
async function readZone(node: string, pve: PveReader): Promise<string> {
  const { timezone } = await pve.get('/nodes/{node}/time', { node })
  return findTimeZone(timezone) ?? timezone
}

/** The node's enabled jobs whose schedule depends on the local time. */
async function readJobs(node: string, pve: PveReader): Promise<Job[]> {
  const [backups, replications] = await Promise.all([
    pve.get('/cluster/backup'),
    pve.get('/nodes/{node}/replication', { node }),
  ])
  return [
    ...backups
      .filter((job) => job.enabled !== 0 && (job.node ?? node) === node)
      .map(({ id, comment, schedule = '' }): Job => ({ kind: 'backup', name: comment || id, schedule })),
    ...replications
      .filter(({ disable }) => !disable)
      .map(({ id, schedule = '*/15' }): Job => ({ kind: 'replication', name: id, schedule })),
  ].filter(({ schedule }) => !/^(hourly|minutely|(\*:)?[*\d/,.]+)$|\butc$/i.test(schedule))
}

export const nodeTimeZone = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'node-time-zone',
  input: Input,
  form: { title: 'zone.form' },
  changes: ['system', 'job', 'replication'],
  async read({ node, timezone = '' }, pve) {
    if (!(await isNodeOnline(node, pve))) return { zones: null, aheadMinutes: 0, jobs: [] }
    const [from, jobs] = await Promise.all([readZone(node, pve), readJobs(node, pve).catch(nullIfUnreadable)])
    const to = findTimeZone(timezone) ?? from
    const [before, after] = [utcOffsetSec(pve.now(), from), utcOffsetSec(pve.now(), to)]
    if (before === null || after === null) return { zones: { from, to }, aheadMinutes: 0, jobs: null }
    return { zones: { from, to }, aheadMinutes: (after - before) / 60, jobs }
  },
  title: ({ node }) => say('zone.title', { node }),
  checks({ node }, { zones, aheadMinutes, jobs }) {
    if (!zones) return [offlineNodeCheck(node)]
    if (!jobs) return [warn('jobs', say('zone.jobs-unread'))]
    const shifted = aheadMinutes === 0 ? [] : jobs
    const hours = Math.abs(aheadMinutes) / 60
    return listChecks(
      shifted.length === 0 && ok('jobs', say('zone.no-jobs')),
      shifted.map(({ kind, ...job }, at) =>
        warn(`job-${at}`, say(`zone.${kind}-${aheadMinutes > 0 ? 'earlier' : 'later'}`, { ...job, node, hours })),
      ),
    )
  },
  steps({ node }, { zones }) {
    const { from = '', to = '' } = zones ?? {}
    return [
      settingsStep({
        title: say('zone.step', { zone: to }),
        keys: ['timezone'],
        from: { timezone: from },
        to: { timezone: to },
        read: async (pve) => ({ timezone: await readZone(node, pve) }),
        write: (parameters) => pveshAct('PUT /nodes/{node}/time', { path: { node }, parameters }),
        noUndo: findTimeZone(from) === null && say('zone.no-undo', { zone: from }),
      }),
    ]
  },
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath, beforeReading: true }],
})

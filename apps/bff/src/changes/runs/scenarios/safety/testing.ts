import type { RunCheck, RunPlan, FindingRow } from '@steward/contracts'
import { passTime, eventually } from '../../../../testing/steward.ts'
import { params, type RunWorld } from '../../testing/world.ts'

export const gib = 1024 ** 3
export const thin = { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 400 * gib, used: 100 * gib }
export const nas = { id: 'nas', type: 'nfs', content: 'images,rootdir,backup,iso', total: 900 * gib, used: 100 * gib }

/** The checks of a plan that are not passed, as level and message key. */
export const failedChecksOf = ({ checks }: RunPlan): string[] =>
  checks.flatMap(({ level, says }) => (level === 'ok' ? [] : [`${level} ${says.key}`]))

export const checkOf = ({ checks }: RunPlan, key: string): RunCheck | undefined =>
  checks.find(({ says }) => says.key === key)

/** Waits until a rule reports a problem. */
export const waitForProblem = (world: RunWorld, rule: string): Promise<FindingRow> =>
  eventually(async () => {
    await passTime(world, 10)
    const { rows } = await world.root.call('listFindings', { params })
    return rows.find((row) => row.rule === rule && row.state === 'open')
  }, rule)

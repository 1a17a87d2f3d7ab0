import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { block, defineRunbook, noImpact, ok, warn } from '../define-runbook.ts'
import { node as nodeField } from '../form/fields.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { isNodeOnline, offlineNodeCheck } from './online-node.ts'

const Input = z.object({ node: nodeField() })
type Readings = { isOnline: boolean; service: string | null; isRight: boolean }

/** PVE reports whole seconds, and its answer takes time. */
const toleranceSec = 2
const isClockRight = async (node: string, pve: PveReader): Promise<boolean> =>
  Math.abs(await pve.node.clockOffset(node)) <= toleranceSec

/** A running chrony only corrects the clock slowly. After a start, it sets it at once. */
export const nodeTimeSync = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'node-time-sync',
  input: Input,
  form: { title: 'clock.form' },
  changes: ['system'],
  async read({ node }, pve) {
    if (!(await isNodeOnline(node, pve))) return { isOnline: false, service: null, isRight: false }
    const installed = (await pve.get('/nodes/{node}/services', { node })).filter(
      (row) => !['not-found', 'masked'].includes(row['unit-state'] ?? ''),
    )
    const service =
      ['chrony', 'systemd-timesyncd'].find((name) => installed.some((row) => row.service === name)) ?? null
    return { isOnline: true, service, isRight: await isClockRight(node, pve) }
  },
  title: ({ node }) => say('clock.title', { node }),
  checks({ node }, { isOnline, service, isRight }) {
    if (!isOnline) return [offlineNodeCheck(node)]
    if (!service) return [{ ...block('service', say('clock.no-service', { node })), command: 'apt install chrony' }]
    return [isRight ? ok('clock', say('clock.right', { node })) : warn('clock', say('clock.jumps', { node }))]
  },
  steps({ node }, readings) {
    const service = readings.service ?? 'chrony'
    return [
      {
        id: 'restart',
        title: say('clock.step', { service }),
        act: pveAct('POST /nodes/{node}/services/{service}/restart', {
          path: { node, service },
          shell: ['systemctl', 'restart', service],
          task: { types: ['srvrestart'], id: service },
        }),
        isAlreadyDone: (pve) => isClockRight(node, pve),
        verify: async (pve) => ((await isClockRight(node, pve)) ? null : say('clock.still-wrong', { node, service })),
        waitSec: 60,
        undo: { notPossible: say('clock.no-undo') },
      },
    ]
  },
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath, beforeReading: true }],
})

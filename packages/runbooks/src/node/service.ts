import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { pveAct, type Act } from '../acts.ts'
import type { PveService } from '../channel/commands.ts'
import { pveServices } from '../channel/services.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader, NodeNow, ServiceNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

const Input = z.object({
  node: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/),
  service: z.enum(pveServices),
})
type Input = z.infer<typeof Input>
type Readings = { node: NodeNow | null; state: ServiceNow; /** Last error of its journal. */ log: string | null }

/**
 * Starts a service that has stopped. PVE's own call does it if the node can answer; without pvedaemon, pveproxy or the
 * cluster file system it cannot, and the command runs in a shell of the node.
 */
export const nodeStartService = defineRunbook<Input, Readings>({
  id: 'node-start-service',
  input: Input,
  async read({ node: name, service }, pve) {
    const node = (await pve.cluster.nodes()).find((candidate) => candidate.name === name) ?? null
    if (!node) return { node, state: 'unknown', log: null }
    const state = await pve.node.service(name, service)
    return { node: { ...node }, state, log: state === 'running' ? null : await pve.node.lastLogLine(name, service) }
  },
  title: (input) => say('service.title', input),
  checks: (input, readings) =>
    listChecks(
      stateCheck(input, readings),
      readings.log !== null && ok('log', say('service.log', { line: readings.log })),
      /resolve node name/.test(readings.log ?? '') && warn('hosts', say('service.hosts', { node: input.node })),
      memberServices.has(input.service) && haCheck(input),
    ),
  steps: (input, readings) => [startStep(input, readings)],
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath, beforeReading: true }],
  // The most common reason for a failed start is the node's own copy of corosync.conf.
  alternatives: ({ node, service }) =>
    service === 'corosync'
      ? [{ runbook: 'corosync-repair', input: { node }, title: say('corosync-repair.title', { node }) }]
      : [],
})

/** Without these services, a node with HA resets itself after a minute. */
const memberServices = new Set<PveService>(['corosync', 'pve-cluster'])

function stateCheck({ node: name, service }: Input, { node, state }: Readings): RunCheck {
  const params = { node: name, service }
  if (!node) return block('node', say('node-power.missing', { node: name }))
  if (state === 'running') return block('state', say('service.runs', params))
  return state === 'stopped'
    ? ok('state', say('service.stopped', params))
    : warn('state', say('service.unread', params))
}

const haCheck = ({ service }: Input): RunCheck => warn('ha', say('service.one-at-a-time', { service }))

function startStep(input: Input, { state }: Readings): Step {
  const { node, service } = input
  return {
    id: 'start',
    title: say('service.step', input),
    act: state === 'stopped' ? byApi(input) : { kind: 'shell', node, command: { name: 'service-restart', service } },
    change: [{ what: service, from: state === 'stopped' ? 'stopped' : null, to: 'running' }],
    isAlreadyDone: async (pve) => (await pve.node.service(node, service)) === 'running',
    guard: (pve) => stillMember(pve, node),
    verify: async (pve) => {
      const now = await pve.node.service(node, service)
      return now === 'running' ? null : say(now === 'stopped' ? 'service.still-stopped' : 'service.still-unread', input)
    },
    explainFailure: ({ words }) => (/^Job for \S+ failed/.test(words) ? say('service.failed', input) : null),
    waitSec: 60,
    undo: 'nothing-to-undo',
  }
}

const byApi = ({ node, service }: Input): Act =>
  pveAct('POST /nodes/{node}/services/{service}/start', {
    path: { node, service },
    shell: ['systemctl', 'start', service],
    task: { types: ['srvstart'], id: service },
  })

async function stillMember(pve: PveReader, name: string): Promise<TranslatableMessage | null> {
  return (await pve.cluster.nodes()).some((node) => node.name === name)
    ? null
    : say('node-power.missing', { node: name })
}

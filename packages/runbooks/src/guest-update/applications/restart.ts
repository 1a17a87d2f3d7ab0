import { composeServicePattern, type RunCheck, type TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { scriptAct, type Act } from '../../acts.ts'
import { block, defineRunbook, inform, listChecks } from '../../define-runbook.ts'
import { Vmid } from '../../form/fields.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import type { DockerContainer } from '../../reader/application-reports.ts'
import { say } from '../../say.ts'
import { guestExistsCheck, unlockedChecks } from '../../shared/guest/checks.ts'
import { readGuest, requireGuest, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { execPrivilege } from '../../shared/guest/vm-privileges.ts'
import type { Step } from '../../step.ts'
import { applicationObstacle, execPermissions } from '../access.ts'
import { obstacleChecks } from '../checks.ts'
import { mayExecuteIn } from '../readings.ts'
import { polled } from '../update-context.ts'
import { serviceStateOf } from './describe.ts'
import { ProjectName } from './readings.ts'

const Input = z.object({ vmid: Vmid, name: ProjectName, service: z.string().regex(composeServicePattern) })
type Input = z.infer<typeof Input>

type Readings = GuestReadings & {
  isEnabled: boolean
  obstacle: TranslatableMessage | null
  isSteward: boolean
  /** null if the guest was not asked. */
  exists: boolean | null
}

const containersOf = async (guest: GuestNow, { name, service }: Input, pve: PveReader) =>
  (await pve.applications.health(guest, name))?.filter((container) => container.service === service)

async function read(input: Input, pve: PveReader): Promise<Readings> {
  const [readings, stored] = await Promise.all([readGuest(input.vmid, pve), pve.applications.stored(input.vmid)])
  const { guest } = readings
  const known = { ...readings, isEnabled: stored !== null, obstacle: null, isSteward: false, exists: null }
  // The plan lists a missing permission by itself.
  if (!guest || !stored || (guest.kind === 'qemu' && !mayExecuteIn(input.vmid, pve))) return known
  const obstacle = await applicationObstacle(guest, pve)
  const containers = obstacle ? undefined : await containersOf(guest, input, pve)
  if (!containers) return { ...known, obstacle: obstacle ?? say('guest-update.no-answer') }
  const isSteward = stored.listing?.projects.some((project) => project.name === input.name && project.isSteward)
  return { ...known, isSteward: isSteward === true, exists: containers.length > 0 }
}

function checks({ name, service }: Input, readings: Readings): RunCheck[] {
  if (!readings.guest) return [guestExistsCheck(readings)]
  if (!readings.isEnabled) return [block('settings', say('application.off'))]
  if (readings.obstacle) return obstacleChecks(readings.obstacle, readings)
  if (readings.isSteward) return [block('service', say('application-restart.steward'))]
  if (readings.exists === false) return [block('service', say('application-restart.no-service', { name, service }))]
  return listChecks(unlockedChecks(readings), inform('service', say('application-restart.only', { service })))
}

const actOf = ({ kind, node, vmid }: GuestNow, { name, service }: Input): Act =>
  kind === 'lxc'
    ? { kind: 'shell', node, command: { name: 'guest-applications-restart', vmid, project: name, service } }
    : scriptAct({ node, vmid }, 'steward-applications.sh', ['app-restart', name, service].join('\n'))

/** A service that fails at its start mostly does so within this time. */
const steadySec = 20

function shortfallOf(container: DockerContainer, sinceSec: number) {
  const state = serviceStateOf(container)
  const uptimeSec = container.uptimeSec ?? 0
  // The agent returns before the command has run. Both times are rounded.
  if (uptimeSec > sinceSec + 2) return 'not-restarted'
  if (state !== 'running') return state === 'stopped' ? 'exited' : state
  return uptimeSec < steadySec ? 'starting' : null
}

const restartStep = (input: Input, guest: GuestNow): Step => {
  const { service } = input
  let sentAt = 0
  const look = polled(async (pve) => {
    const containers = await containersOf(guest, input, pve)
    if (!containers) return say('guest-update.no-answer')
    const shortfall =
      containers.length === 0 ? 'exited' : containers.map((one) => shortfallOf(one, pve.now() - sentAt)).find(Boolean)
    return shortfall ? say(`application-restart.${shortfall}`, { service }) : null
  })
  return {
    id: 'restart',
    title: say('application-restart.step', { service }),
    act: actOf(guest, input),
    capture: async (pve) => pve.now(),
    verify(pve, before) {
      sentAt = typeof before === 'number' ? before : pve.now()
      return look(pve)
    },
    waitSec: 120,
    undo: 'nothing-to-undo',
  }
}

/** Restarts the containers of one Compose service as they are, and sees that they keep running. */
export const applicationRestart = defineRunbook<Input, Readings>({
  id: 'application-restart',
  input: Input,
  read,
  title: ({ name, service }) => say('application-restart.title', { name, service }),
  checks,
  steps: (input, readings) => [restartStep(input, requireGuest(readings))],
  impact: ({ service }) => ({ downtime: 'maybe', data: 'none', says: say('application-restart.costs', { service }) }),
  permissions: [execPrivilege, (_, { guest }) => execPermissions(guest)],
})

import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { receiptPermission } from '../../channel/receipt.ts'
import { block, defineRunbook, listChecks, noImpact, warn } from '../../define-runbook.ts'
import * as field from '../../form/fields.ts'
import { execPrivilege } from '../../shared/guest/vm-privileges.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { joinGuestNames } from '../../shared/guest/read-guest.ts'
import { shellLine } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { addKeysCommand } from './commands.ts'
import { containerKeysStep } from './container-step.ts'

const Input = z.object({
  keys: field.sshKeys({ min: 1 }),
  user: field.userName({ help: 'ssh-key.user-why' }).optional(),
  vmids: field.guests({ label: 'ssh-key.guests' }),
})
type Input = z.infer<typeof Input>

type Obstacle =
  | 'unreadable'
  | 'template'
  | 'off'
  | 'no-shell'
  | 'forbidden'
  | 'no-agent'
  | 'no-commands'
  | 'system'
  | 'no-user'
/** `home` is only known in a VM. */
type Account = { user: string; home: string | null }
type Target = Pick<GuestNow, 'vmid' | 'name' | 'node' | 'kind'> & Account
type Readings = { targets: Target[]; leftOut: { name: string; obstacle: Obstacle }[] }

/**
 * Adds SSH keys inside running guests. It leaves cloud-init's `sshkeys` alone: changing that makes a VM a new instance,
 * with new host keys at its next start.
 */
export const guestsSshKey = defineRunbook<Input, Readings>({
  id: 'guests-ssh-key',
  input: Input,
  // A further key for existing guests may be a friend's.
  form: { title: 'ssh-key.form', forgetsChoices: true },
  subject: ({ vmids }) =>
    vmids.length === 1 ? { kind: 'guest', id: String(vmids[0]) } : { kind: 'bulk', id: `ssh-key-${vmids[0]}` },
  locks: (_, { targets }) => targets.map(({ vmid }) => ({ kind: 'guest', id: String(vmid) })),
  async read({ vmids, user }, pve) {
    const readings: Readings = { targets: [], leftOut: [] }
    // One at a time: a silent agent occupies one of its node's three workers for seconds.
    for (const vmid of new Set(vmids)) {
      const guest = await pve.guest.find(vmid).catch(nullIfUnreadable)
      const found = guest && (await findAccount(guest, user, pve).catch(nullIfUnreadable))
      if (!found || typeof found === 'string')
        readings.leftOut.push({ name: guest?.name ?? String(vmid), obstacle: found ?? 'unreadable' })
      else readings.targets.push({ vmid, name: guest.name, node: guest.node, kind: guest.kind, ...found })
    }
    return readings
  },
  title: ({ vmids }, { targets = [] }: Partial<Readings>) =>
    say('ssh-key.title', { names: joinGuestNames(targets) || vmids.join(', ') }),
  checks: (_, { targets, leftOut }) =>
    listChecks(
      targets.length === 0 && block('guests', say('ssh-key.none')),
      [...Map.groupBy(leftOut, ({ obstacle }) => obstacle)].map(([obstacle, guests]) =>
        warn(obstacle, say(`ssh-key.left-${obstacle}`, { names: guests.map(({ name }) => name).join(', ') })),
      ),
    ),
  steps({ keys, user = 'root' }, { targets }) {
    const qemu = targets.filter(({ kind }) => kind === 'qemu')
    const lxc = targets.filter(({ kind }) => kind === 'lxc')
    return [
      ...qemu.map((target) => agentStep(target, keys)),
      ...[...Map.groupBy(lxc, ({ node }) => node)].map(([node, guests]) =>
        containerKeysStep({ node, guests, user, keys }),
      ),
    ].map((step) => ({ ...step, branch: step.id }))
  },
  impact: () => ({ ...noImpact, says: say('ssh-key.impact') }),
  permissions: [
    { privilege: 'Sys.Syslog', or: execPrivilege.privilege },
    (_, { targets }) =>
      targets.map(({ kind, node, vmid }) =>
        kind === 'lxc' ? receiptPermission(node) : { path: `/vms/${vmid}`, ...execPrivilege },
      ),
  ],
})

async function findAccount(guest: GuestNow, user: string | undefined, pve: PveReader): Promise<Account | Obstacle> {
  if (guest.template) return 'template'
  if ((guest.qmp ?? guest.status) !== 'running') return 'off'
  if (guest.kind === 'lxc') {
    const { path, privilege } = receiptPermission(guest.node)
    return pve.may(path, privilege) ? { user: user ?? 'root', home: null } : 'no-shell'
  }
  if (!Object.values(execPrivilege).some((privilege) => pve.may(`/vms/${guest.vmid}`, privilege))) return 'forbidden'
  const runsCommands = await pve.guest.agentRuns(guest)
  if (!runsCommands) return runsCommands === null ? 'no-agent' : 'no-commands'
  const passwd = await pve.guest.fileInside(guest, '/etc/passwd')
  if (!passwd?.text) return passwd ? 'system' : 'no-agent'
  return chooseAccount(passwd.text, user ?? (await pve.guest.config(guest)).values['ciuser']) ?? 'no-user'
}

/** The named account; otherwise the only person's, or root's if there is none. The file is untrusted input. */
function chooseAccount(passwd: string, named: string | undefined): Account | null {
  const accounts = passwd.split('\n').flatMap((line) => {
    const [user = '', , uid, , , home = '', shell = ''] = line.split(':')
    const canSignIn = /^\w[\w.-]{0,31}$/.test(user) && /^\/[ -~]{0,200}$/.test(home) && !/(nologin|false)$/.test(shell)
    return canSignIn ? { user, home, isPerson: Number(uid) >= 1000 && Number(uid) < 60_000 } : []
  })
  const people = accounts.filter(({ isPerson }) => isPerson)
  const wanted = named ?? (people.length > 1 ? null : (people[0]?.user ?? 'root'))
  const found = accounts.find(({ user }) => user === wanted)
  return found ? { user: found.user, home: found.home } : null
}

const withoutComment = (line: string): string => line.trim().replace(/(?<=\sAAAA\S+)\s.*/, '')

function agentStep({ node, vmid, name, user, home }: Target, keys: readonly string[]): Step {
  async function hasKeys(pve: PveReader): Promise<boolean> {
    const file = await pve.guest.fileInside({ node, vmid }, `${home}/.ssh/authorized_keys`)
    const lines = (file?.text ?? '').split('\n').map((line) => line.trim())
    return keys.every((key) => lines.some((line) => line.startsWith(withoutComment(key))))
  }
  return {
    id: `vm-${vmid}`,
    title: say('ssh-key.step', { user, names: name }),
    act: pveAct('POST /nodes/{node}/qemu/{vmid}/agent/exec', {
      path: { node, vmid },
      parameters: { command: '/bin/sh', 'input-data': shellLine(addKeysCommand(user, keys)) },
      lists: ['command'],
    }),
    isAlreadyDone: hasKeys,
    guard: async (pve) =>
      (await pve.guest.find(vmid))?.name === name ? null : say('ssh-key.gone', { node, names: name }),
    verify: async (pve) => ((await hasKeys(pve)) ? null : say('ssh-key.not-there', { user, name })),
    undo: { notPossible: say('ssh-key.undo') },
  }
}

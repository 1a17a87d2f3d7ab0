import * as z from 'zod'
import { choice, freeVmid, guest, guestName, text, toggle } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import type { VmidReadings } from '../guest/clone/vmid.ts'
import type { GuestReadings } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'

export type FromGuestReadings = GuestReadings & {
  /** `off`: the agent is enabled, but the guest is off. */
  agent: 'runs' | 'refuses' | 'silent' | 'off' | null
  config: Readonly<Record<string, string>>
  snapshots: number
  /** Today's date, as YYYY-MM-DD. */
  today: string
  number: VmidReadings | null
  /** The notes by which the run recognises its clone; null in runs of earlier releases, which set none. */
  cloneNotes: string | null
}

const isCopy = ({ typed }: { typed: Readonly<Record<string, unknown>> }) => typed['way'] !== 'itself'

export const FromGuestSchema = z
  .object({
    vmid: guest({ fits: ({ template, kind }) => !template && kind === 'qemu' }),
    way: choice(
      [
        { value: 'copy', label: 'convert.copy', help: 'convert.copy-why' },
        { value: 'itself', label: 'convert.itself', help: 'convert.itself-why' },
      ],
      { label: 'convert.way' },
    ).default('copy'),
    name: guestName({
      label: 'convert.name',
      shown: isCopy,
      suggest: ({ guest: source }) => `${(source?.name ?? 'vm').slice(0, 50)}-template`,
    }).optional(),
    newid: freeVmid({ help: 'vmid.why', shown: isCopy }).optional(),
    vim: toggle({ label: 'convert.vim' }).default(false),
    git: toggle({ label: 'convert.git' }).default(false),
    docker: toggle({ label: 'convert.docker' }).default(false),
    packages: text({
      label: 'convert.packages',
      help: 'convert.packages-why',
      max: 1000,
      pattern: /^[A-Za-z0-9][A-Za-z0-9+._-]*(?: +[A-Za-z0-9][A-Za-z0-9+._-]*)*$/,
      rule: say('convert.packages-rule'),
    }).optional(),
    inside: choice(
      [
        { value: 'agent', label: 'convert.by-agent', help: 'convert.by-agent-why' },
        { value: 'hand', label: 'convert.by-hand' },
      ],
      { label: 'convert.inside', advanced: true },
    ).default('agent'),
  })
  .refine(({ way, name }) => way === 'itself' || name !== undefined, refinementError(say('rule.name'), 'name'))
export type FromGuestInput = z.infer<typeof FromGuestSchema>

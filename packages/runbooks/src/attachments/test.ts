import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import { Vmid } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { guestAclPath } from '../permissions.ts'
import { say } from '../say.ts'
import { guestExistsCheck } from '../shared/guest/checks.ts'
import { guestTitleParams, readGuest, requireGuest, type GuestReadings } from '../shared/guest/read-guest.ts'
import { AbsolutePath, AttachmentKey, UserId } from './input.ts'
import { readTestAbility, type TestAbility } from './inside.ts'
import { attachmentTestOf, testStep } from './test-step.ts'

const Input = z
  .object({
    vmid: Vmid.describe('The guest'),
    key: AttachmentKey.optional().describe(
      'Without `path`: its setting, such as `mp0`, or `entry0` for the first `lxc.mount.entry`',
    ),
    path: AbsolutePath.optional().describe('Instead of `key`: where a VM has mounted a share itself'),
    uid: UserId.optional().describe('The user inside. Default: that of the guest’s service'),
  })
  .refine(
    ({ key, path }) => (key === undefined) !== (path === undefined),
    refinementError(say('storage-config.required'), 'key'),
  )
type Readings = GuestReadings & { test: TestAbility | null; exists: boolean }

/** Tries a share, directory or device from inside its guest. It creates and removes one empty file. */
export const guestAttachmentTest = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-attachment-test',
  traits: { testResult: attachmentTestOf },
  input: Input,
  async read({ vmid, key }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest) return { ...readings, test: null, exists: false }
    const { values } = await pve.guest.config(guest)
    const entries = key?.startsWith('entry') ? await pve.guest.lxcValues(guest, 'lxc.mount.entry') : []
    const exists = key === undefined ? guest.kind === 'qemu' : key in values || Number(key.slice(5)) < entries.length
    return { ...readings, exists, test: await readTestAbility(guest, values, pve) }
  },
  title: ({ vmid, key, path }, { guest }) =>
    say('attach-test.title', { ...guestTitleParams(vmid, guest), thing: key ?? path ?? '' }),
  checks: ({ key, path }, readings) =>
    listChecks(
      guestExistsCheck(readings),
      readings.guest && [
        ...(readings.exists ? [] : [block('key', say('config.not-of-it', { keys: key ?? path ?? '' }))]),
        ...(readings.guest.status === 'running' ? [] : [block('state', say('attach-test.not-running'))]),
      ],
      readings.test?.obstacle && block('test', readings.test.obstacle, 'guest-agent'),
    ),
  steps: ({ key, path, uid }, readings) => [
    testStep({
      guest: requireGuest(readings),
      key,
      path,
      uid,
      thing: key ?? path ?? '',
      user: null,
      isStarting: false,
    }),
  ],
  impact: () => ({ ...noImpact, says: say('attach-test.impact') }),
  permissions: [{ privilege: 'VM.Audit', on: guestAclPath }],
})

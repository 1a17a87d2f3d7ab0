import { toCamelCase, endOfStringsPattern, GeneratorError, type SourceEditor } from './edit.ts'

/**
 * Generates a working runbook with a form. Its one step writes a guest's notes, as a placeholder for the real steps.
 */
export function newRunbook({ create, before, refuseTexts }: SourceEditor, [id = '']: readonly string[]): void {
  if (!/^guest(-[a-z0-9]+)+$/.test(id))
    throw new GeneratorError(
      'A runbook is named by what it changes, such as guest-description: npx -y pnpm@12 new:runbook NAME',
    )
  const folder = 'packages/runbooks/src'
  const file = id.replace('guest-', '')
  refuseTexts(`${folder}/messages/en`, file)
  create(
    `${folder}/guest/config/${file}.ts`,
    `import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { defineRunbook, noImpact } from '../../define-runbook.ts'
import { guest, text } from '../../form/fields.ts'
import { guestAclPath } from '../../permissions.ts'
import { say } from '../../say.ts'
import { editableGuestChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../../shared/guest/read-guest.ts'

const Input = z.object({
  vmid: guest(),
  notes: text({ min: 1, max: 200, label: '${file}.notes' }),
})

/** The purpose, and how PVE handles it. */
export const ${toCamelCase(id)} = defineRunbook<z.infer<typeof Input>, GuestReadings & { notes: string }>({
  id: '${id}',
  input: Input,
  form: { title: '${file}.form' },
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    return { ...readings, notes: readings.guest ? ((await pve.guest.config(readings.guest)).values['description'] ?? '') : '' }
  },
  title: ({ vmid }, { guest: found }) => say('${file}.title', guestTitleParams(vmid, found)),
  checks: (_, readings) => editableGuestChecks(readings),
  steps({ notes }, readings) {
    const found = requireGuest(readings)
    const { node, kind, vmid } = found
    const put = (description: string) =>
      pveAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
        path: { node, kind, vmid },
        parameters: { description },
        shell: [kind === 'qemu' ? 'qm' : 'pct', 'set', String(vmid), '--description', description],
      })
    return [
      {
        id: 'write',
        title: say('${file}.step'),
        act: put(notes),
        change: [{ what: 'description', from: readings.notes, to: notes }],
        isAlreadyDone: async (pve) => (await pve.guest.config(found)).values['description']?.trim() === notes,
        verify: async (pve) =>
          (await pve.guest.config(found)).values['description']?.trim() === notes ? null : say('${file}.not-yet'),
        undo: {
          says: say('${file}.undo'),
          act: () => put(readings.notes),
          verify: async (pve) =>
            ((await pve.guest.config(found)).values['description'] ?? '').trim() === readings.notes.trim()
              ? null
              : say('${file}.not-yet'),
          harmless: true,
        },
      },
    ]
  },
  impact: () => noImpact,
  // Every plan needs this privilege on the guest, and only users who have it somewhere are offered the runbook.
  permissions: [{ privilege: 'VM.Config.Options', on: guestAclPath }],
})
`,
  )
  before('packages/contracts/src/runbook-traits.ts', /\} as const satisfies/, `  '${id}': { section: 'guests' },\n`)
  before(`${folder}/catalogue.ts`, /$/, `export { ${toCamelCase(id)} } from './guest/config/${file}.ts'\n`)
  before(
    `${folder}/messages/en/config.ts`,
    endOfStringsPattern,
    `  '${file}.form': 'Edit notes',
  '${file}.notes': 'Notes',
  '${file}.title': 'Edit notes of {{name}}',
  'done.${file}.title': 'The notes of {{name}} were saved',
  '${file}.step': 'Write notes',
  '${file}.not-yet': 'PVE still shows other notes',
  '${file}.undo': 'Restores the previous notes',
`,
  )
  before(
    `${folder}/messages/zh-CN/config.ts`,
    endOfStringsPattern,
    `  '${file}.form': '编辑备注',
  '${file}.notes': '备注',
  '${file}.title': '编辑 {{name}} 的备注',
  'done.${file}.title': '{{name}} 的备注已保存',
  '${file}.step': '写入备注',
  '${file}.not-yet': 'PVE 显示的备注仍未更改',
  '${file}.undo': '恢复原来的备注',
`,
  )
  before(
    'apps/bff/src/changes/runs/testing/harness-cases/guests.ts',
    /\]\n$/,
    `  { runbook: '${id}', scenario: 'healthy', input: { vmid: 101, notes: 'kept' } },\n`,
  )
}

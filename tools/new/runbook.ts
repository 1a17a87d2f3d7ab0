import { createMessages, toCamelCase, GeneratorError, type SourceEditor } from './edit.ts'

/**
 * Generates a working runbook with a form, in a folder of its own. Its one step writes a guest's notes, as a placeholder
 * for the real steps.
 */
export function newRunbook(editor: SourceEditor, [id = '']: readonly string[]): void {
  const { create, before, after, refuseTexts } = editor
  if (!/^[a-z]+(-[a-z0-9]+)+$/.test(id))
    throw new GeneratorError(
      'A runbook is named by what it changes, such as guest-description: npx -y pnpm@12 new:runbook NAME',
    )
  const folder = 'packages/runbooks/src'
  const name = toCamelCase(id)
  const prefix = id.replace(/^guest-/, '')
  refuseTexts(`${folder}/messages/en`, prefix)
  create(`${folder}/${id}/feature.json`, `{ "ids": ["${id}"] }\n`)
  create(
    `${folder}/${id}/runbook.ts`,
    `import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { defineRunbook, noImpact } from '../define-runbook.ts'
import { guest, text } from '../form/fields.ts'
import { guestAclPath } from '../permissions.ts'
import { say } from '../say.ts'
import { editableGuestChecks } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'

const Input = z.object({
  vmid: guest(),
  notes: text({ min: 1, max: 200, label: '${prefix}.notes' }),
})

/** The purpose, and how PVE handles it. */
export const ${name} = defineRunbook<z.infer<typeof Input>, GuestReadings & { notes: string }>({
  id: '${id}',
  input: Input,
  form: { title: '${prefix}.form' },
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    return { ...readings, notes: readings.guest ? ((await pve.guest.config(readings.guest)).values['description'] ?? '') : '' }
  },
  title: ({ vmid }, { guest: found }) => say('${prefix}.title', guestTitleParams(vmid, found)),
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
        title: say('${prefix}.step'),
        act: put(notes),
        change: [{ what: 'description', from: readings.notes, to: notes }],
        isAlreadyDone: async (pve) => (await pve.guest.config(found)).values['description']?.trim() === notes,
        verify: async (pve) =>
          (await pve.guest.config(found)).values['description']?.trim() === notes ? null : say('${prefix}.not-yet'),
        undo: {
          says: say('${prefix}.undo'),
          act: () => put(readings.notes),
          verify: async (pve) =>
            ((await pve.guest.config(found)).values['description'] ?? '').trim() === readings.notes.trim()
              ? null
              : say('${prefix}.not-yet'),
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
  before(`${folder}/catalogue.ts`, /$/, `export { ${name} } from './${id}/runbook.ts'\n`)
  createMessages(editor, name, (locale) => `${folder}/messages/${locale}/${id}.ts`, {
    en: `  '${prefix}.form': 'Edit notes',
  '${prefix}.notes': 'Notes',
  '${prefix}.title': 'Edit notes of {{name}}',
  'done.${prefix}.title': 'The notes of {{name}} were saved',
  '${prefix}.step': 'Write notes',
  '${prefix}.not-yet': 'PVE still shows other notes',
  '${prefix}.undo': 'Restores the previous notes',
`,
    'zh-CN': `  '${prefix}.form': '编辑备注',
  '${prefix}.notes': '备注',
  '${prefix}.title': '编辑 {{name}} 的备注',
  'done.${prefix}.title': '{{name}} 的备注已保存',
  '${prefix}.step': '写入备注',
  '${prefix}.not-yet': 'PVE 显示的备注仍未更改',
  '${prefix}.undo': '恢复原来的备注',
`,
  })
  for (const locale of ['en', 'zh-CN']) {
    before(
      `${folder}/messages/${locale}.ts`,
      /^import \{ update \}/m,
      `import { ${name} } from './${locale}/${id}.ts'\n`,
    )
    after(`${folder}/messages/${locale}.ts`, / \.\.\.update,\n/, `    ...${name},\n`)
  }
  after('apps/bff/src/changes/runs/testing/promises/offers.ts', /^const forms = \[\n/m, `  '${id}',\n`)
  before(
    'apps/bff/src/changes/runs/testing/harness-cases/guests.ts',
    /\]\n$/,
    `  { runbook: '${id}', scenario: 'healthy', input: { vmid: 101, notes: 'kept' } },\n`,
  )
}

import { findingAreas } from '@steward/contracts'
import { createMessages, toCamelCase, GeneratorError, type SourceEditor } from './edit.ts'

/** Generates a working rule that finds guests by a tag, as a placeholder for the real condition. */
export function newRule(editor: SourceEditor, [id = '', area = 'guest']: readonly string[]): void {
  const { create, before, after } = editor
  if (!/^[a-z0-9]+(-[a-z0-9]+)+$/.test(id))
    throw new GeneratorError(
      'A rule is named by its failing state, such as guest-clock-wrong: npx -y pnpm@12 new:rule NAME [AREA]',
    )
  if (!findingAreas.some((name) => name === area))
    throw new GeneratorError(`There is no area "${area}". Areas: ${findingAreas.join(', ')}`)
  const folder = 'packages/diagnostics/src'
  create(
    `${folder}/rules/${area}/${id}.ts`,
    `import { editOptions } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'

/** Why this is a problem, and where PVE says so. */
export const ${toCamelCase(id)} = defineRule({
  id: '${id}',
  area: '${area}',
  severity: 'notice',
  // The groups of settings whose change can cause it, from engine/setting-causes.ts.
  causedBy: [],
  needs: ['guests'],
  // Whether it stays until a user acts; otherwise it is shown after 30 seconds.
  lasting: true,
  // Remove this as soon as a simulated world shows the problem.
  onlyInTests: 'no simulated world shows it yet',
  fix: '${id}',
  repairs: [editOptions],
  check: ({ guests }) =>
    guests.value
      .filter((guest) => guest.tags.includes('${id}'))
      .map((guest) => ({
        subject: guestSubject(guest),
        params: guestParams(guest),
        evidence: [evidenceFrom(guests, 'tags', guest.tags.join(' '))],
      })),
})
`,
  )
  create(
    `${folder}/rules/${area}/${id}.test.ts`,
    `import { expect, test } from 'vitest'
import { guest, testReading, subjectsOf } from '../../testing/inputs.ts'
import { ${toCamelCase(id)} } from './${id}.ts'

test('reports only guests with the tag', () => {
  const guests = testReading([guest(101), guest(102, { tags: ['${id}'] })])
  expect(subjectsOf(${toCamelCase(id)}, { guests })).toEqual(['guest/102'])
})
`,
  )
  const [name, guide] = [toCamelCase(id), toCamelCase(`guide-${id}`)]
  createMessages(editor, name, (locale) => `${folder}/messages/${locale}/${id}.ts`, {
    en: `  '${id}.title': 'Guest has the tag ${id.slice(0, 30)}',
  '${id}.says': '{{name}}: tag ${id.slice(0, 30)}',
  '${id}.detail': '{{name}} on {{node}} has this tag',
  '${id}.cost': 'What happens if nothing is done',
`,
    'zh-CN': `  '${id}.title': '客户机带有标签 ${id.slice(0, 30)}',
  '${id}.says': '{{name}}：标签 ${id.slice(0, 30)}',
  '${id}.detail': '{{node}} 上的 {{name}} 带有此标签',
  '${id}.cost': '不处理会有什么后果',
`,
  })
  // Pages load the guides only when one is opened.
  createMessages(editor, guide, (locale) => `${folder}/messages/${locale}/guide-${id}.ts`, {
    en: `  '${id}.title': 'Remove the tag',\n  '${id}.steps': 'Open the options of {{name}}, and remove the tag.',\n`,
    'zh-CN': `  '${id}.title': '移除标签',\n  '${id}.steps': '打开 {{name}} 的选项，移除该标签。',\n`,
  })
  for (const locale of ['en', 'zh-CN']) {
    const [rules, help] = [`${folder}/messages/${locale}/rules.ts`, `${folder}/messages/${locale}/help.ts`]
    before(rules, /\n\/\*\* The strings/, `import { ${name} } from './${id}.ts'\n`)
    before(rules, /^\} as const/m, `  ...${name},\n`)
    before(help, /^import \{ stuck \}/m, `import { ${guide} } from './guide-${id}.ts'\n`)
    after(help, /\.\.\.guidesStuck/, `, ...${guide}`)
  }
}

import { toCamelCase, endOfStringsPattern, GeneratorError, type SourceEditor } from './edit.ts'

/** The strings file for each rule area. */
const textsOf = {
  quorum: 'quorum',
  node: 'node',
  guest: 'guest',
  power: 'power',
  lock: 'lock',
  'cloud-init': 'cloud-init',
  storage: 'storage',
  backup: 'backup',
  ha: 'ha',
  replication: 'replication',
  access: 'access',
  task: 'task',
  time: 'node',
  network: 'node',
  version: 'node',
  certificate: 'maintenance',
  repository: 'maintenance',
  steward: 'steward',
} as const

/** Generates a working rule that finds guests by a tag, as a placeholder for the real condition. */
export function newRule({ create, before }: SourceEditor, [id = '', area = 'guest']: readonly string[]): void {
  if (!/^[a-z0-9]+(-[a-z0-9]+)+$/.test(id))
    throw new GeneratorError(
      'A rule is named by its failing state, such as guest-clock-wrong: npx -y pnpm@12 new:rule NAME [AREA]',
    )
  const texts = Object.entries(textsOf).find(([name]) => name === area)?.[1]
  if (texts === undefined)
    throw new GeneratorError(`There is no area "${area}". Areas: ${Object.keys(textsOf).join(', ')}`)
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
  fix: 'check-start',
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
  before(
    `${folder}/messages/en/${texts}.ts`,
    endOfStringsPattern,
    `  '${id}.title': 'Guest has the tag ${id.slice(0, 30)}',
  '${id}.says': '{{name}}: tag ${id.slice(0, 30)}',
  '${id}.detail': '{{name}} on {{node}} has this tag',
  '${id}.cost': 'What happens if nothing is done',
`,
  )
  before(
    `${folder}/messages/zh-CN/${texts}.ts`,
    endOfStringsPattern,
    `  '${id}.title': '客户机带有标签 ${id.slice(0, 30)}',
  '${id}.says': '{{name}}：标签 ${id.slice(0, 30)}',
  '${id}.detail': '{{node}} 上的 {{name}} 带有此标签',
  '${id}.cost': '不处理会有什么后果',
`,
  )
}

import { areas, catalogue } from '@steward/causes'
import { GeneratorError, type SourceEditor } from './edit.ts'

/** Adds an entry to the end of an area of the catalogue of causes. */
export function newCause({ before }: SourceEditor, [id = '', area = '']: readonly string[]): void {
  const names = Object.keys(areas).toSorted()
  if (!/^[a-z][a-z\d]*(?:-[a-z\d]+)+$/.test(id) || !names.includes(area))
    throw new GeneratorError(
      `Name the cause and its area, as in: new:cause pool-too-old storage/zfs\nAreas: ${names.join(', ')}`,
    )
  if (catalogue.some((cause) => cause.id === id)) throw new GeneratorError(`The cause ${id} already exists.`)
  const words = id.replaceAll('-', ' ')
  before(
    `packages/causes/src/catalogue/${area}.ts`,
    /\]\n$/,
    `  {
    id: '${id}',${area.startsWith('journal/') ? "\n    programs: ['kernel']," : ''}
    match: /^${words}: '(?<name>[^']+)'/,
    en: ['${words}', 'Say what has happened to {{name}}.', 'Say what to do.'],
    zh: ['【待翻译】${words}', '【待翻译】{{name}}', '【待翻译】'],
    manual: 'shell',
    examples: ["${words}: 'tank'"],
  },
`,
  )
}

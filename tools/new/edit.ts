import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'

/** Collects a generator's edits to the checkout. Nothing is written until every insertion point has been found. */
export type SourceEditor = {
  create: (file: string, text: string) => void
  /** Inserts `text` right before the single match of `mark`. */
  before: (file: string, mark: RegExp, text: string) => void
  after: (file: string, mark: RegExp, text: string) => void
  /** Returns the first capture group of `mark` in a file. */
  find: (file: string, mark: RegExp) => string
  /** Returns the single file in a directory that matches `mark`. */
  fileWith: (folder: string, mark: RegExp) => string
  /** Throws if strings in this directory already use the prefix, because the new ones would silently replace them. */
  refuseTexts: (folder: string, prefix: string) => void
  /** Writes everything and returns the names of the files. */
  save: () => string[]
}

export class GeneratorError extends Error {}

export function createSourceEditor(root: string): SourceEditor {
  const changed = new Map<string, string>()
  const search = (file: string, mark: RegExp) => {
    const text = changed.get(file) ?? readFileSync(join(root, file), 'utf8')
    const found = mark.exec(text)
    if (!found) throw new GeneratorError(`${file} has no insertion point that matches: ${mark.source}`)
    return { text, found }
  }
  const insert = (file: string, mark: RegExp, put: (found: string) => string) => {
    const { text, found } = search(file, mark)
    changed.set(file, text.slice(0, found.index) + put(found[0]) + text.slice(found.index + found[0].length))
  }
  return {
    create(file, text) {
      if (existsSync(join(root, file))) throw new GeneratorError(`${file} already exists.`)
      changed.set(file, text)
    },
    before: (file, mark, text) => insert(file, mark, (found) => text + found),
    after: (file, mark, text) => insert(file, mark, (found) => found + text),
    find: (file, mark) => search(file, mark).found[1] ?? '',
    fileWith(folder, mark) {
      const file = readdirSync(join(root, folder)).find((name) =>
        mark.test(readFileSync(join(root, folder, name), 'utf8')),
      )
      if (file === undefined) throw new GeneratorError(`${folder} has no file with ${mark.source}`)
      return `${folder}/${file}`
    },
    refuseTexts(folder, prefix) {
      const file = readdirSync(join(root, folder)).find((name) =>
        readFileSync(join(root, folder, name), 'utf8').includes(`\n  '${prefix}.`),
      )
      if (file !== undefined)
        throw new GeneratorError(
          `${folder}/${file} already has strings that begin with "${prefix}.". Choose another name.`,
        )
    },
    save() {
      for (const [file, text] of changed) {
        mkdirSync(dirname(join(root, file)), { recursive: true })
        writeFileSync(join(root, file), text)
      }
      return [...changed.keys()]
    },
  }
}

type Messages = { en: string; 'zh-CN': string }

/** Creates a feature's messages in both languages. `fileOf` is the path of a language's file. */
export function createMessages(
  { create }: SourceEditor,
  name: string,
  fileOf: (locale: keyof Messages) => string,
  messages: Messages,
): void {
  const english = relative(dirname(fileOf('zh-CN')), fileOf('en')).replaceAll(sep, '/')
  create(fileOf('en'), `export const ${name} = {\n${messages.en}} as const\n`)
  create(
    fileOf('zh-CN'),
    `import { translationOf } from '@steward/messages'
import type { ${name} as english } from '${english}'

export const ${name} = translationOf<typeof english>()({
${messages['zh-CN']}})
`,
  )
}

/** Converts container-mounted-long to containerMountedLong. */
export const toCamelCase = (id: string) => id.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
/** Converts readGuestNotes to read-guest-notes. */
export const toKebabCase = (name: string) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

import { filesAt, readFile, writeFile } from './files.ts'
import { hasFlag, operandsOf, type Program, type Programs, toLines, toText, valueAfter } from './program.ts'

/** In POSIX's basic syntax, brackets and some operators only have their meaning after a backslash. */
function toRegExp(pattern: string, isExtended: boolean): RegExp {
  const source = pattern.replaceAll('[:space:]', '\\s')
  return new RegExp(
    isExtended
      ? source
      : source.replaceAll(/(\\?)([(){}|+?])/g, (_, slash, sign: string) => (slash ? sign : `\\${sign}`)),
  )
}

const grep: Program = (args, session) => {
  const [pattern = '', ...paths] = operandsOf(args)
  const expression = toRegExp(pattern, hasFlag(args, 'E'))
  const files = hasFlag(args, 'r') || hasFlag(args, 's') ? paths.flatMap((path) => filesAt(session, path)) : paths
  const search = (text: string, prefix: string) =>
    toLines(text).flatMap((line, index) =>
      expression.test(line) === hasFlag(args, 'v')
        ? []
        : `${prefix}${hasFlag(args, 'n') ? `${index + 1}:` : ''}${line}`,
    )
  const found =
    paths.length === 0
      ? search(session.input, '')
      : files.flatMap((file) => search(readFile(session, file), files.length > 1 ? `${file}:` : ''))
  return { status: Number(found.length === 0), output: hasFlag(args, 'q') ? '' : toText(found) }
}

/** Applies `/…/d` and `s/…/…/`, which `;t` makes the last edit of its line. */
function editLine(original: string, scripts: readonly string[]): string[] {
  let line = original
  for (const script of scripts) {
    const [kind, pattern = '', replacement = '', flags] = script.split(/(?<!\\)\//)
    if (kind !== 's' && replacement !== 'd') throw new Error(`${script} is not simulated`)
    const expression = toRegExp(pattern, false)
    if (!expression.test(line)) continue
    if (kind !== 's') return []
    line = line.replace(expression, replacement.replaceAll(/\\(\d)/g, '$$$1'))
    if (flags === ';t') break
  }
  return [line]
}

const sed: Program = async (args, session) => {
  const operands = operandsOf(args)
  const scripts = operands.slice(0, Math.max(1, args.filter((word) => word === '-e').length))
  // The links of a node to its own guests' files.
  const path = operands[scripts.length]?.replace(
    /^\/etc\/pve\/(lxc|qemu-server)\//,
    `/etc/pve/nodes/${session.node.name}/$1/`,
  )
  const before = path === undefined ? session.input : readFile(session, path)
  const inserted = /^1i (.*)$/.exec(scripts[0] ?? '')?.[1]?.replaceAll('\\\\', '\\')
  const lines = toLines(before)
  const after = toText(inserted === undefined ? lines.flatMap((line) => editLine(line, scripts)) : [inserted, ...lines])
  const suffix = args.find((word) => word.startsWith('-i'))?.slice(2)
  if (suffix === undefined || path === undefined) return after
  if (suffix !== '') await writeFile(session, path + suffix, before)
  await writeFile(session, path, after)
  return ''
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '\\': '\\' }

/** Octal escapes stand for bytes, not characters. */
function unescape(text: string): string {
  const bytes = Buffer.from(text)
    .toString('latin1')
    .replaceAll(
      /\\(0[0-7]{0,3}|[nt\\])/g,
      (_, code: string) => escapes[code] ?? String.fromCodePoint(Number.parseInt(code, 8)),
    )
  return Buffer.from(bytes, 'latin1').toString()
}

const someLines =
  (pick: (lines: string[], count: number) => string[]): Program =>
  (args, session) => {
    const path = args.find((word) => /^[^-\d]/.test(word))
    const text = path === undefined ? session.input : readFile(session, path)
    return toText(pick(toLines(text), Number(valueAfter(args, '-n') ?? 10)))
  }

export const textPrograms: Programs = {
  grep,
  sed,
  true: () => '',
  echo: (args) => `${args.join(' ')}\n`,
  'printf %s\\n': toText,
  'printf %b': (args) => unescape(args.join('')),
  head: someLines((lines, count) => lines.slice(0, count)),
  tail: someLines((lines, count) => lines.slice(-count)),
  sort: someLines((lines) => lines.toSorted()),
  'sort -h': someLines((lines) => lines.toSorted((a, b) => Number.parseFloat(a) - Number.parseFloat(b))),
}

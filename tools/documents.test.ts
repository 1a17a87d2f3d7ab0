import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '..')
const read = (file: string) => readFileSync(join(root, file), 'utf8')
const exclude = (path: string) => /(^|\/)(node_modules|dist|generated|test-results)(\/|$)/.test(path)

const documents = globSync(['*.md', 'docs/**/*.md'], { cwd: root })
const code = globSync(['{apps,bench,deploy,e2e,packages,tools}/**/*.{ts,tsx,mjs,sh,css}'], { cwd: root, exclude })

/** The anchors that GitHub generates from a document's headings. */
const anchorsOf = (markdown: string) =>
  new Set(
    [...markdown.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
      heading
        .toLowerCase()
        .replace(/[^\p{L}\p{N}\s_-]/gu, '')
        .replaceAll(' ', '-'),
    ),
  )

test('every link in the documents leads to a file and heading that exist', () => {
  const broken = documents.flatMap((from) =>
    [...read(from).matchAll(/(?:\]\(|src(?:set)?=")(?!https?:)([^)#\s"]*)(?:#([^)\s"]+))?[)"]/g)]
      .filter(([, path = '', anchor]) => {
        const file = path === '' ? from : join(dirname(from), path)
        if (!existsSync(join(root, file))) return true
        return anchor !== undefined && !anchorsOf(read(file)).has(decodeURIComponent(anchor))
      })
      .map(([link]) => `${from}: ${link}`),
  )
  expect(documents.length).toBeGreaterThan(20)
  expect(broken).toEqual([])
})

const guidePages = documents.filter((file) => file.startsWith('docs/guide/'))

test.each(guidePages.filter((file) => !file.endsWith('README.md')))(
  '%s begins with the steps of a task, and ends with one short table of limits',
  (file) => {
    const [opening = '', ...sections] = read(file).split('\n## ')
    expect(opening).toMatch(/^1\. .+\n2\. /m)
    expect(read(file).match(/^#+ Limits$/gm)).toHaveLength(1)
    expect(sections.at(-1), 'a header and at most eight rows').toMatch(/^Limits\n\n(?:\|.+\|\n){3,10}$/)
  },
)

test('every button and page that the guide names in italics exists in the app', () => {
  const texts = globSync(
    [
      'apps/web/src/messages/en/**/*.ts',
      'packages/*/src/messages/en/*.ts',
      'packages/causes/src/*/**/*.ts',
      'packages/diagnostics/src/rules/**/*.ts',
    ],
    { cwd: root },
  )
    .map(read)
    .join('\n')
    .replaceAll("\\'", "'")
  const missing = guidePages.flatMap((from) =>
    [...read(from).matchAll(/(?<![\w`])_([^_`\n]+)_(?!\w)/g)]
      .flatMap(([, path = '']) => path.split(' → '))
      .filter((label) => !texts.includes(label))
      .map((label) => `${from}: ${label}`),
  )
  expect(missing).toEqual([])
})

test('every source file that the documents name exists', () => {
  const missing = documents.flatMap((from) =>
    [...read(from).matchAll(/`([\w/][\w./-]*\.(?:tsx?|sh|mjs|css))`/g)]
      .filter(([, named = '']) => !named.startsWith('/api/') && !code.some((file) => `/${file}`.endsWith(`/${named}`)))
      .map(([, named]) => `${from}: ${named}`),
  )
  expect(missing).toEqual([])
})

test('every document and section that a comment cites exists', () => {
  const manual = read('docs/dev/pve-behaviour.md')
  const sections = [...manual.matchAll(/^(?:## |\*\*)(\d+(?:\.\d+)?)\b/gm)].map(([, number = '']) => number)
  expect(sections.filter((number, at) => sections.indexOf(number) !== at)).toEqual([])

  const cited = code.flatMap((file) => {
    const text = read(file)
    const missing = [...text.matchAll(/(?<![\w/-])docs\/[\w/-]+\.md/g)].filter(
      ([path]) => !existsSync(join(root, path)),
    )
    const wrong = [...text.matchAll(/(?<=[\s(])docs\/dev\/pve-behaviour\.md(?: §([\d.]*\d))?/g)].filter(
      ([, number = '']) => !sections.includes(number),
    )
    return [...missing, ...wrong].map(([words]) => `${file}: ${words}`)
  })
  expect(cited).toEqual([])
})

const figureIn = (row: string) => Number.parseFloat(row.split('|')[2] ?? '')

test.each([
  ['README.md', 'Performance'],
  ['README.zh-CN.md', '性能'],
])('%s has the figures of docs/performance.md', (file, heading) => {
  const measured = read('docs/performance.md').split('\n')
  const figure = (name: string) =>
    figureIn(measured.find((row) => row.startsWith('|') && row.includes(`\`${name}\``)) ?? '')
  const section =
    read(file)
      .split('\n## ')
      .find((text) => text.startsWith(heading)) ?? ''
  expect(section.split('\n').map(figureIn).filter(Number.isFinite)).toEqual([
    figure('memory.small-mib'),
    Math.round(figure('pve.requests-per-minute')),
    figure('first-look.seconds-15'),
  ])
})

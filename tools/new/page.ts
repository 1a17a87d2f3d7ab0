import { createMessages, toCamelCase, GeneratorError, type SourceEditor } from './edit.ts'

/** Generates a working page that lists a cluster's nodes, as a placeholder for the real content. */
export function newPage(editor: SourceEditor, [id = '', ...featureIds]: readonly string[]): void {
  const { create, before, after } = editor
  if (!/^[a-z]+(-[a-z]+)*$/.test(id))
    throw new GeneratorError(
      'A page is named as in its address, such as backup-jobs: npx -y pnpm@12 new:page NAME [RULE OR RUNBOOK…]',
    )
  const name = toCamelCase(id)
  const Name = `${name.charAt(0).toUpperCase()}${name.slice(1)}`
  const title = `${id.charAt(0).toUpperCase()}${id.slice(1)}`.replaceAll('-', ' ')
  const web = 'apps/web/src'
  if (featureIds.length > 0) create(`${web}/pages/${id}/feature.json`, `${JSON.stringify({ ids: featureIds })}\n`)
  create(
    `${web}/pages/${id}/${Name}Page.tsx`,
    `import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { ClusterFrame, useClusterId, useNodes } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, PageHead, UntrustedText, Section } from '../../ui/index.ts'

/** The question that this page answers. For a query of its own, use QueryBoundary in place of ClusterFrame. */
export function ${Name}Page() {
  const t = useT()
  const cluster = useClusterId()
  const nodes = useNodes()
  return (
    <>
      <PageHead title={t('${name}:title')} />
      <ClusterFrame source={nodes} rows={4}>
        <Section label={t('${name}:title')} heavy>
          <DataTable label={t('${name}:title')} columns={columnsOf(t, cluster)} rows={nodes.rows} keyOf={(node) => node.id} />
        </Section>
      </ClusterFrame>
    </>
  )
}

const columnsOf = (t: T, cluster: string): readonly Column<NodeRow>[] => [
  {
    id: 'name',
    head: t('overview:node'),
    cell: ({ name }) => (
      <Link {...paths.node(cluster, name)}>
        <UntrustedText text={name} max={63} />
      </Link>
    ),
  },
  { id: 'version', head: 'PVE', onPhone: 'beside', cell: ({ version }) => version ?? '?' },
]
`,
  )
  before(
    `${web}/routes/paths.ts`,
    / {2}rules: \(cluster/,
    `  ${name}: (cluster: string) => ({ to: '/c/$cluster/${id}', params: { cluster } }) as const,\n`,
  )
  before(
    `${web}/router.tsx`,
    / {2}clusterPage\('rules'/,
    `  clusterPage('${id}', () => import('./pages/${id}/${Name}Page.tsx'), '${Name}Page'),\n`,
  )
  createMessages(editor, name, (locale) => `${web}/messages/${locale}/pages/${id}.ts`, {
    en: `  title: '${title}',\n`,
    'zh-CN': `  title: '【待翻译】${title}',\n`,
  })
  for (const locale of ['en', 'zh-CN']) {
    const list = `${web}/messages/${locale}/pages.ts`
    before(list, /^import \{ yaml \}/m, `import { ${name} } from './pages/${id}.ts'\n`)
    after(list, /^ {2}yaml,\n/m, `  ${name},\n`)
  }
  before('e2e/routes.ts', / {2}'\/settings',/, `  '/c/{cluster}/${id}',\n`)
}

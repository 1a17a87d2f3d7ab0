import { toKebabCase, GeneratorError, type SourceEditor } from './edit.ts'

/** Generates a working endpoint that returns a cluster's name to any user who is signed in to it. */
export function newEndpoint(
  { after, fileWith, find }: SourceEditor,
  [name = '', routes = 'http/routes/cluster-state.ts']: readonly string[],
): void {
  if (!/^(read|list)[A-Z][A-Za-z]+$/.test(name))
    throw new GeneratorError(
      'Begin with one that reads, such as readGuestNotes: npx -y pnpm@12 new:endpoint NAME [FILE OF ROUTES, such as boards/routes.ts]',
    )
  const file = `apps/bff/src/${routes}`
  // The new route goes next to the last route of the same file, so that it lands in the right section.
  const neighbour = find(file, /type Names =[^;]*?'(\w+)'\n(?!\s*\|)/)
  after(
    'packages/contracts/src/routes.ts',
    new RegExp(`\\n  ${neighbour}: .*\\n`),
    `  ${name}: { method: 'GET', path: '/api/clusters/:cluster/${toKebabCase(name).replace(/^(read|list)-/, '')}' },\n`,
  )
  const schema = new RegExp(`\\n  ${neighbour}: \\{(.*\\},|[^]*?\\n  \\},)\\n`)
  after(
    fileWith('packages/contracts/src/schemas', schema),
    schema,
    `  ${name}: {
    summary: 'Read the name of the cluster',
    access: 'token',
    params: cluster,
    response: () => z.object({ name: z.string() }),
  },\n`,
  )
  after(file, /type Names =\s*\|?\s*/, `'${name}' | `)
  after(
    file,
    /\n {2}return \{\n/,
    `    ${name}: ({ params }, { request }) => ({
      name: requestAuth.clusterView(request, params.cluster).cluster.record.name,
    }),\n`,
  )
}

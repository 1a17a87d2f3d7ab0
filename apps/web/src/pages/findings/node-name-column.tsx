import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { FindingsBySubject } from '../../cluster/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, UntrustedText } from '../../ui/index.ts'
import { FindingMark } from './FindingMark.tsx'

/** A node's name, with a link to its page and a mark where it has problems. */
export const nodeNameColumn = (
  cluster: string,
  findings: FindingsBySubject,
): Pick<Column<{ node: NodeRow }>, 'id' | 'cell'> => ({
  id: 'node',
  cell: ({ node }) => (
    <>
      <Link {...paths.node(cluster, node.name)}>
        <UntrustedText text={node.name} max={63} />
      </Link>
      <FindingMark rows={findings.node(node)} />
    </>
  ),
})

import type { FindingRow } from '@steward/contracts'
import { Link, type LinkOptions } from '@tanstack/react-router'
import { subjectNameOf, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'

function pageOf({ subject: { kind, id }, params: { storage, node } }: FindingRow, cluster: string): LinkOptions | null {
  const [first = '', part] = id.split('/')
  // A guest that waits for its restore does not exist.
  if (kind === 'guest') return part === 'restore' ? null : paths.guest(cluster, first)
  if (kind === 'node') return paths.node(cluster, first)
  if (kind === 'task') return paths.task(cluster, id)
  const isStorage = kind === 'storage' && typeof storage === 'string' && typeof node === 'string'
  return isStorage ? paths.storage(cluster, node, storage) : null
}

/** A link such as "Open nas" to the page of the problem's guest, node, storage or task. */
export function SubjectLink({ row }: { row: FindingRow }) {
  const t = useT()
  const page = pageOf(row, useClusterId())
  const name = row.subject.kind === 'node' ? (row.subject.id.split('/')[0] ?? '') : subjectNameOf(row)
  return (
    page && (
      <Link className="tap link-action text-sm whitespace-normal" {...page}>
        {t('findings:openSubject', { name: sanitizeInlineName(name, 80) })}
      </Link>
    )
  )
}

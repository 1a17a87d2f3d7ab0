import { useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { Disclosure } from '../ui/index.ts'
import { ClusterCopyCommand, ClusterCopyDownload } from './ClusterCopyDownload.tsx'

/** Offered for changes that are hard to undo. The demo itself does not need it, and a sign-in by terminal code may not read configurations. */
export function TryOnCopy({ what = 'change' }: { what?: 'change' | 'failure' }) {
  const t = useT()
  const cluster = useClusterId()
  const state = useSession()
  if (state?.demo !== null || state.session?.mode !== 'signed-in') return null
  return (
    <Disclosure summary={t(`copy:try-${what}`)}>
      <p className="max-w-[68ch] text-sm">{t(`copy:why-${what}`)}</p>
      <ClusterCopyDownload cluster={cluster} />
      <ClusterCopyCommand />
    </Disclosure>
  )
}

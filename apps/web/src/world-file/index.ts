export { ClusterCopyCommand, ClusterCopyDownload } from './ClusterCopyDownload.tsx'
export { TryOnCopy } from './TryOnCopy.tsx'

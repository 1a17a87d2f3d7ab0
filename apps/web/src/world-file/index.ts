export { ClusterCopyCommand, ClusterCopyDownload } from './CopyDownload.tsx'
export { TryOnCopy } from './TryOnCopy.tsx'

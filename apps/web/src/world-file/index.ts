export { CopyCommand, CopyDownload } from './CopyDownload.tsx'
export { TryOnCopy } from './TryOnCopy.tsx'

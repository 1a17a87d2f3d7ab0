export { InlineRun } from './InlineRun.tsx'
export { useAfterRuns } from './use-after-runs.ts'
export { useOpenEditor } from './use-open-editor.ts'

export { RestoreTests } from './RestoreTests.tsx'
export { TestButton } from './TestButton.tsx'
export { TestedCell, TestResultLabel } from './TestResult.tsx'
export { useRestoreTests } from './use-restore-tests.ts'

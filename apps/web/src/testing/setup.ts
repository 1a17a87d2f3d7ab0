import { configure } from '@testing-library/react'
import { vi } from 'vitest'

// Test files share a process. None may find another file's query cache or language.
vi.resetModules()
// No test measures time; the default of one second is too short for a busy machine.
configure({ asyncUtilTimeout: 60_000 })

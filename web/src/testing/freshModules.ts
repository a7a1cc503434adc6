// Test files share a process. This gives each file its own copy of each module.
import { vi } from 'vitest';

vi.resetModules();

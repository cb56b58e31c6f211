/**
 * Runs before each test file that replaces modules. Files share their modules, and the page's code reads its address
 * when it loads. Without this, a file would inherit the page of the one before, such as an embedded one.
 */
import { vi } from 'vitest';

vi.unstubAllGlobals();
vi.resetModules();

/** Gives Cairn access to package-private methods of jraft's node. */
@NullMarked
package com.alipay.sofa.jraft.core;

import org.jspecify.annotations.NullMarked;
